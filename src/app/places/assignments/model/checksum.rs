//! The checksum of assignment codes and result texts.

const DIGITS: usize = 8;

/// The CRC-32 of a text in hexadecimal.
pub fn checksum(text: &str) -> String {
    const CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
    format!("{:0DIGITS$X}", CRC.checksum(text.as_bytes()))
}

/// A text without the checksum at its end, if that is correct.
pub fn strip_valid_checksum(text: &str) -> Option<&str> {
    let (body, sum) = text.split_at_checked(text.len().checked_sub(DIGITS)?)?;
    (checksum(body) == sum).then_some(body)
}
