//! bcrypt hashes as `htpasswd -B` writes them, so that a line from anywhere works here.

use base64::Engine as _;
use bcrypt::BASE_64;

/// Each step of the cost doubles the work, and the page stands still meanwhile.
pub(crate) const HIGHEST_COST: u32 = 12;
/// bcrypt ignores the rest of a longer password.
const MAX_KEY_BYTES: usize = 72;

/// The note about a hash that would take the lab too long.
pub(crate) fn too_costly() -> api::Note {
    api::not_modelled(api::note!("note.image.bcrypt", most = HIGHEST_COST))
}

/// `$2y$COST$` and 53 letters for salt and sum. The crate's own formatting needs `getrandom`.
pub(crate) fn hash(password: &str, cost: u32, random: &[u8]) -> String {
    let salt = random.first_chunk().copied().unwrap_or_default();
    let key = Vec::from_iter(password.bytes().chain([0]).take(MAX_KEY_BYTES));
    let sum = bcrypt::bcrypt(cost, salt, &key);
    format!("$2y${cost:02}${}{}", BASE_64.encode(salt), BASE_64.encode(&sum[..23]))
}

/// The cost of a hash, if it is one of bcrypt.
pub(crate) fn cost(hashed: &str) -> Option<u32> {
    hashed.get(4..6).filter(|_| hashed.starts_with("$2"))?.parse().ok()
}

/// Whether `hashed` is bcrypt's hash of that password, at a cost that the lab can pay.
pub(crate) fn verify(password: &str, hashed: &str) -> bool {
    let salt = hashed.get(7..29).and_then(|salt| BASE_64.decode(salt).ok());
    let (Some(cost @ ..=HIGHEST_COST), Some(salt)) = (cost(hashed), salt) else { return false };
    hash(password, cost, &salt).get(4..) == hashed.get(4..)
}
