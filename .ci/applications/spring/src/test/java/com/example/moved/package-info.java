/** Tests in the shapes that applications have. Apart from the annotation, they know nothing of Gregor, and pass on Kafka too. */
package com.example.moved;
