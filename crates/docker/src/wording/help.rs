//! Help texts that 29 words otherwise than the declarations do.
