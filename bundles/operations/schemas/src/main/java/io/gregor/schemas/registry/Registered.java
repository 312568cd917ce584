package io.gregor.schemas.registry;

import io.gregor.schemas.format.CompiledSchema;

/**
 * A schema of the registry. Immutable.
 *
 * @param chars the length of its texts, as a measure of its memory
 * @param hasRuleSet whether it carries rules that only clients run
 */
public record Registered(CompiledSchema schema, int chars, boolean hasRuleSet) {}
