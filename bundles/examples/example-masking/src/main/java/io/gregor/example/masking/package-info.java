/** An example record filter that masks fields of JSON values on write. Only the masked values are stored. */
@NullMarked
package io.gregor.example.masking;

import org.jspecify.annotations.NullMarked;
