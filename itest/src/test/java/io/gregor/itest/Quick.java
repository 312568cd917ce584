package io.gregor.itest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** A test for {@code mvn verify -Pquick}: it uses the {@link SharedNode}, restarts nothing and waits for no timeout. */
@Tag("quick")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Quick {}
