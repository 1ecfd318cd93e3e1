package dev.eoslint.differential.environments;

import java.util.List;
import java.util.Map;

/**
 * What the process in a container gets.
 *
 * @param files the mounted texts, by their paths below the root
 */
record Pod(Map<String, String> variables, List<String> args, Map<String, String> files) {}
