package dev.eoslint.differential.environments;

import java.util.Map;

/** The files that deploy a service, and a renderer for each of its environments. */
record Deployment(Map<String, String> files, Map<String, Renderer> renderers) {}
