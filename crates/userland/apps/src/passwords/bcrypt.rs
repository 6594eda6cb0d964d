//! bcrypt (Provos and Mazières, 1999), so that a line of `htpasswd -B` from anywhere works here.

use base64::Engine as _;
use base64::alphabet::BCRYPT;
use base64::engine::GeneralPurpose;
use base64::engine::general_purpose::NO_PAD;

/// The first 1,042 words of the fraction of π, big-endian: Blowfish's first state.
const PI: &[u8; 4 * WORDS] = include_bytes!("pi.bin");
/// Eighteen subkeys, then four boxes of 256 words.
const WORDS: usize = SUBKEYS + 4 * 256;
const SUBKEYS: usize = 18;
/// Each step of the cost doubles the work, and the page stands still meanwhile.
pub(crate) const HIGHEST_COST: u32 = 12;

/// The note about a hash that would take the lab too long.
pub(crate) fn too_costly() -> api::Note {
    api::not_modelled(api::note!("note.image.bcrypt", most = HIGHEST_COST))
}
const TEXT: GeneralPurpose = GeneralPurpose::new(&BCRYPT, NO_PAD);

struct Blowfish([u32; WORDS]);

/// The bytes as words, over and over; zeros if there are none.
fn words(bytes: &[u8]) -> impl FnMut() -> u32 {
    let mut bytes = bytes.iter().cycle();
    move || bytes.by_ref().take(4).fold(0, |word, byte| word << 8 | u32::from(*byte))
}

impl Blowfish {
    fn encrypt(&self, [mut left, mut right]: [u32; 2]) -> [u32; 2] {
        for subkey in &self.0[..16] {
            left ^= subkey;
            let bytes = left.to_be_bytes();
            let looked = |k: usize| self.0[SUBKEYS + 256 * k + usize::from(bytes[k])];
            right ^= (looked(0).wrapping_add(looked(1)) ^ looked(2)).wrapping_add(looked(3));
            (left, right) = (right, left);
        }
        [right ^ self.0[17], left ^ self.0[16]]
    }

    fn expand(&mut self, key: &[u8], salt: &[u8]) {
        let (mut key, mut salt) = (words(key), words(salt));
        for subkey in &mut self.0[..SUBKEYS] {
            *subkey ^= key();
        }
        let mut block = [0; 2];
        for at in (0..WORDS).step_by(2) {
            block = self.encrypt([block[0] ^ salt(), block[1] ^ salt()]);
            self.0[at..at + 2].copy_from_slice(&block);
        }
    }
}

/// `$2y$COST$` and 53 letters for salt and sum.
pub(crate) fn hash(password: &str, cost: u32, salt: &[u8]) -> String {
    let key = [password.as_bytes(), &[0]].concat();
    let mut pi = words(PI);
    let mut state = Blowfish(std::array::from_fn(|_| pi()));
    state.expand(&key, salt);
    for _ in 0..1_u32 << cost {
        state.expand(&key, &[]);
        state.expand(salt, &[]);
    }
    let (mut text, mut sum) = (words(b"OrpheanBeholderScryDoubt"), Vec::new());
    for _ in 0..3 {
        let block = (0..64).fold([text(), text()], |block, _| state.encrypt(block));
        sum.extend(block.iter().flat_map(|word| word.to_be_bytes()));
    }
    format!("$2y${cost:02}${}{}", TEXT.encode(salt), TEXT.encode(&sum[..23]))
}

/// The cost of a hash, if it is one of bcrypt.
pub(crate) fn cost(hashed: &str) -> Option<u32> {
    hashed.get(4..6).filter(|_| hashed.starts_with("$2"))?.parse().ok()
}

/// Whether `hashed` is bcrypt's hash of that password, at a cost that the lab can pay.
pub(crate) fn verify(password: &str, hashed: &str) -> bool {
    let salt = hashed.get(7..29).and_then(|salt| TEXT.decode(salt).ok());
    let (Some(cost @ ..=HIGHEST_COST), Some(salt)) = (cost(hashed), salt) else { return false };
    hash(password, cost, &salt).get(4..) == hashed.get(4..)
}
