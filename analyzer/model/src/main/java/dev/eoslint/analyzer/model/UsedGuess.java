package dev.eoslint.analyzer.model;

/**
 * A guess from a name, which the analysis has tried at a place and found to fit.
 *
 * @param id its row in the table of guesses, which can change between releases
 * @param name the identifier, or the word of one, that it fits
 * @param question what it answers with yes
 */
public record UsedGuess(Site site, String id, String name, String question) {}
