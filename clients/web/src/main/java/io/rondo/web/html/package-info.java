/** Markup that escapes all text, and the frame and parts that all pages share. It knows nothing of jobs or files. */
package io.rondo.web.html;
