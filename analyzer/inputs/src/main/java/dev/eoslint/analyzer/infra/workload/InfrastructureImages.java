package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Tells images of well-known servers from images of applications. They stand in the manifests of an
 * application because it needs them, and never run its code.
 */
public final class InfrastructureImages {

  private static final Set<String> PUBLIC_REGISTRIES =
      DataTable.set(InfrastructureImages.class, "infrastructure-images.txt", "public-registries");

  private static final Set<String> VENDOR_REGISTRIES =
      DataTable.set(InfrastructureImages.class, "infrastructure-images.txt", "vendor-registries");

  private static final Set<String> PUBLISHERS =
      DataTable.set(InfrastructureImages.class, "infrastructure-images.txt", "publishers");

  private static final Set<String> NAMES =
      DataTable.set(InfrastructureImages.class, "infrastructure-images.txt", "names");

  private InfrastructureImages() {}

  /** Returns whether an image is that of a well-known server. */
  public static boolean contains(ImageName image) {
    return NAMES.contains(image.name().toLowerCase(Locale.ROOT)) || isPublished(image.folders());
  }

  /** In a registry of one's own, a folder may have any name. */
  private static boolean isPublished(List<String> folders) {
    if (folders.isEmpty()) {
      return false;
    }
    String first = folders.get(0).toLowerCase(Locale.ROOT);
    boolean host = first.indexOf('.') >= 0 || first.indexOf(':') >= 0;
    if (PUBLIC_REGISTRIES.contains(first) && folders.size() > 1) {
      return PUBLISHERS.contains(folders.get(1).toLowerCase(Locale.ROOT));
    }
    return host ? VENDOR_REGISTRIES.contains(first) : PUBLISHERS.contains(first);
  }
}
