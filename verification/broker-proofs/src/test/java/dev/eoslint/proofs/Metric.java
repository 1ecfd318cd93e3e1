package dev.eoslint.proofs;

import java.lang.management.ManagementFactory;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** A numeric attribute of the MBeans whose names match a pattern. */
record Metric(String mbean, String attribute) {

  /** Replaces the wildcard of {@code key}, if the pattern has one. */
  Metric where(String key, String value) {
    return new Metric(mbean.replace(key + "=*", key + "=" + value), attribute);
  }

  /**
   * Returns the sum over the matching MBeans of this JVM, or nothing if none matches.
   *
   * @throws IllegalStateException when one lacks the attribute
   */
  OptionalDouble read() {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    DoubleStream.Builder values = DoubleStream.builder();
    try {
      for (ObjectName name : server.queryNames(new ObjectName(mbean), null)) {
        values.add(((Number) server.getAttribute(name, attribute)).doubleValue());
      }
    } catch (JMException e) {
      throw new IllegalStateException(this + " cannot be read.", e);
    }
    return values.build().reduce(Double::sum);
  }
}
