//! Every deprecated item agrees with its successor, and every former name still resolves. No other test uses either.

#![expect(deprecated, reason = "this suite keeps the released calls working")]

mod encodings;
mod names;
mod searches;
mod sessions;
