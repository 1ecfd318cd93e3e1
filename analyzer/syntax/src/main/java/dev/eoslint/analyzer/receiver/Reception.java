package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * An endpoint that is not seen to read the header of a key.
 *
 * @param endpoint its class and method, for messages
 * @param site the name of its method
 * @param mentioned whether its application has that header or a look-alike for another use
 * @param doubt what may handle the header all the same, as a clause; empty if nothing does
 */
public record Reception(String endpoint, Site site, boolean mentioned, Optional<String> doubt) {}
