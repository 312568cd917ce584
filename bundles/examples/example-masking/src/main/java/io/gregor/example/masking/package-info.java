/** An example filter that masks fields of JSON values in Produce requests. Only the masked values are stored. */
@NullMarked
package io.gregor.example.masking;

import org.jspecify.annotations.NullMarked;
