package dev.eoslint.differential.environments;

import java.util.Optional;

/**
 * A file of settings that the pods mount.
 *
 * @param loadedBy the property that names it to Boot, if one does
 * @param subPath whether only the file is mounted, and not its folder
 */
record Mount(
    String folder, String file, Optional<String> loadedBy, boolean subPath, boolean secret) {

  static Mount choose(Choices choices, String workingFolder) {
    String way =
        choices.feature(
            "mount",
            "config 6, workdir 1, config-subfolder 1, additional-location 5, location 3, import 3, unloaded 2");
    String extension = choices.oneOf(".yaml", ".yml", ".properties");
    String standard = "application" + extension;
    String elsewhere = choices.oneOf("/etc/config", "/etc/spring", "/config", "/mnt/settings");
    boolean subPath = way.equals("workdir") || choices.has("subPath", 25);
    boolean secret = choices.has("secret-file", 12);
    String folder =
        switch (way) {
          case "config" -> workingFolder + "/config";
          case "config-subfolder" -> workingFolder + "/config/kafka";
          case "workdir" -> workingFolder;
          default -> elsewhere;
        };
    if (way.endsWith("location") || way.equals("import")) {
      String file = choices.oneOf(standard, standard, "kafka" + extension, "overrides" + extension);
      return new Mount(folder, file, Optional.of("spring.config." + way), subPath, secret);
    }
    String file =
        choices.has("mounted-profile-file", 15) ? "application-prod" + extension : standard;
    return new Mount(folder, file, Optional.empty(), subPath, secret);
  }

  String path() {
    return folder + "/" + file;
  }

  String kind() {
    return secret ? "Secret" : "ConfigMap";
  }
}
