/** The web server: it identifies visitors, and serves the pages, the files and WebHDFS. It only reads. */
package io.rondo.web;
