//! The checksum that identifies a text in browser storage. Released keys depend on its values.

pub fn checksum(text: &str) -> u32 {
    const CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISCSI);
    CRC.checksum(text.as_bytes())
}
