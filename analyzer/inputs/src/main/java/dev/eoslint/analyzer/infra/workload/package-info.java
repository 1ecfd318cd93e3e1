/** Workloads and containers, whatever the format that describes them. */
@NullMarked
package dev.eoslint.analyzer.infra.workload;

import org.jspecify.annotations.NullMarked;
