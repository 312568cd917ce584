/**
 * What the AlterConfigs handlers of broker and controller share: {@code SettingChange} is one entry of a request,
 * {@code ProposedValues} computes the new values, {@code SettingRights} says which of them need ALTER, also for the
 * console, and {@code LogLevelChanges} changes log levels. Any thread may call them; they do no I/O.
 */
@NullMarked
package io.gregor.shared.admin;

import org.jspecify.annotations.NullMarked;
