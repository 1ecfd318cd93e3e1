package dev.eoslint.analyzer.model;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * What a call does when one pipeline makes it, in a form that no rename or move changes. It holds
 * only short hashes, since a statement or an address may be confidential.
 *
 * @param entry the entry of the pipeline; the call itself if none is seen to get there
 * @param mark stands for the callee, what is known of its arguments, and the loops around it
 * @param target stands for the table, procedure or address alone; empty if none is known
 * @param times on how many ways the pipeline gets there with this mark
 */
public record CallUse(Site entry, Site site, String mark, String target, int times) {
  /** The number of hex digits in a mark. Their 20 bits are too few to recover a text from. */
  public static final int MARK_LENGTH = 5;

  /** Returns the mark of a text. */
  public static String hashOf(String text) {
    CRC32 hash = new CRC32();
    hash.update(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits(hash.getValue(), MARK_LENGTH);
  }
}
