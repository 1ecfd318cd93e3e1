package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Site;
import java.util.Set;

/**
 * A place that may set a main setting in a way that is not understood.
 *
 * @param modules those that it may be meant for
 */
public record UnattachedSetting(MainSetting setting, Site site, Set<ApplicationModule> modules) {}
