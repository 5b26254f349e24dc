/** What a process says about itself: the form, levels and place of its log, and ways to say a thing once. */
package io.rondo.base.log;
