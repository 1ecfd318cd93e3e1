package dev.eoslint.analyzer.dialect.smallrye.channel;

import java.util.Locale;

/** Whether the application reads a channel or writes it. */
public enum Direction {
  INCOMING,
  OUTGOING;

  /** Returns what the keys of all channels of this direction start with. */
  String prefix() {
    return "mp.messaging." + name().toLowerCase(Locale.ROOT) + ".";
  }

  /** Returns what the keys of one channel start with. A name with dots is quoted. */
  String prefix(String channel) {
    return prefix() + (channel.contains(".") ? '"' + channel + '"' : channel) + ".";
  }

  Direction opposite() {
    return this == INCOMING ? OUTGOING : INCOMING;
  }
}
