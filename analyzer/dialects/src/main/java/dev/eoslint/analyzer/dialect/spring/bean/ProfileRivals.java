package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Beans of one name, each for other profiles, as a factory with TLS and one without. */
public final class ProfileRivals {
  private ProfileRivals() {}

  /**
   * Returns those of {@code namesakes} that {@code user} can get in production; none unless each
   * has a profile.
   */
  public static List<SpringBeans.Bean> among(List<SpringBeans.Bean> namesakes, MethodSymbol user) {
    if (namesakes.size() < 2
        || namesakes.stream().anyMatch(bean -> profilesOf(bean.method()).isEmpty())) {
      return List.of();
    }
    List<String> own = profilesOf(user);
    List<SpringBeans.Bean> matching =
        namesakes.stream()
            .filter(bean -> !Collections.disjoint(profilesOf(bean.method()), own))
            .toList();
    // Which profiles an expression rules out is not decided here.
    if (!matching.isEmpty() || own.stream().anyMatch(ProfileRivals::isExpression)) {
      return matching;
    }
    return namesakes.stream()
        .filter(bean ->
            profilesOf(bean.method()).stream()
                .anyMatch(name ->
                    isExpression(name)
                        ? own.stream().noneMatch(name::contains)
                        : !Environments.isDevelopment(name)))
        .toList();
  }

  private static boolean isExpression(String profile) {
    return Stream.of("!", "&", "|").anyMatch(profile::contains);
  }

  private static List<String> profilesOf(MethodSymbol method) {
    return Stream.concat(
            method.declaration().annotations().stream(),
            method.owner().declaration().annotations().stream())
        .filter(annotation -> annotation.simpleName().equals("Profile"))
        .flatMap(annotation -> ConstantTexts.in(annotation, method.owner(), "value").stream())
        .toList();
  }
}
