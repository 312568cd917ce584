package io.gregor.itest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * An integration test that plain {@code mvn verify} runs; the others need {@code -Pall}. It either holds one of Gregor's
 * main promises, or costs little: it uses the {@link SharedNode}, restarts nothing and waits for no timeout.
 */
@Tag("quick")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Quick {}
