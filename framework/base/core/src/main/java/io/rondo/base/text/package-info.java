/** Helpers for text: excerpts, JSON, spelling suggestions and lone surrogates. */
package io.rondo.base.text;
