//! Limits the length of lists during deserialisation, so that untrusted input cannot exhaust memory.

use serde::de::{Deserialize, Deserializer, Error, SeqAccess, Visitor};
use std::fmt;
use std::marker::PhantomData;

/// Rejects the first element beyond the limit, so that the error's path names that element.
struct ExcessItem<const N: usize>;

impl<'de, const N: usize> Deserialize<'de> for ExcessItem<N> {
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        Err(D::Error::custom(format_args!("there are more than {N} items")))
    }
}

struct BoundedListVisitor<T, const N: usize>(PhantomData<T>);

impl<'de, T: Deserialize<'de>, const N: usize> Visitor<'de> for BoundedListVisitor<T, N> {
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "a list of at most {N}")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Vec<T>, A::Error> {
        let mut items = Vec::new();
        while items.len() < N {
            let Some(item) = seq.next_element()? else { return Ok(items) };
            items.push(item);
        }
        seq.next_element::<ExcessItem<N>>()?;
        Ok(items)
    }
}

/// Deserialises a list of at most `N` elements.
pub(super) fn at_most<'de, const N: usize, T: Deserialize<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<T>, D::Error> {
    deserializer.deserialize_seq(BoundedListVisitor::<T, N>(PhantomData))
}
