package dev.eoslint.benchmarks.compare;

/** One difference on one tree. */
record Change(Section section, String text) {}
