package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.field;
import static io.rondo.web.html.Widgets.form;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.muted;
import static io.rondo.web.html.Widgets.pager;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.table;
import static io.rondo.web.html.Widgets.time;

import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A directory of the store, filtered by name and in pages. */
public final class DirectoryPage {
    private static final int PAGE_SIZE = 500;

    private DirectoryPage() {}

    public static Page of(String path, List<PathStatus> children, Parameters given) {
        String wanted = given.text("name").toLowerCase(Locale.ROOT);
        List<PathStatus> shown = children.stream()
                .filter(child -> !child.path().equals(StorePath.ENGINE_DIRECTORY)
                        && name(child).toLowerCase(Locale.ROOT).contains(wanted))
                .toList();
        return Page.of(
                Area.FILES,
                path,
                false,
                tag("h1", ancestors(path)),
                form(Routes.file(path), field("Name", "name", given.text("name"))),
                tag(
                                "section",
                                table(
                                        List.of("Name", "#Size", "Modified", "Owner", "Group", "Mode"),
                                        shown.stream()
                                                .skip((given.page() - 1L) * PAGE_SIZE)
                                                .limit(PAGE_SIZE)
                                                .map(DirectoryPage::cells),
                                        wanted.isEmpty() ? "Nothing is here." : "No name matches."))
                        .with("id", "files"),
                pager(
                        given.keptIn(Routes.file(path), "name"),
                        given.page(),
                        (shown.size() + PAGE_SIZE - 1) / PAGE_SIZE,
                        count(shown.size(), "name")));
    }

    private static String name(PathStatus entry) {
        return entry.path().substring(entry.path().lastIndexOf('/') + 1);
    }

    private static List<Object> cells(PathStatus entry) {
        return row(
                link(Routes.file(entry.path()), name(entry), entry.directory() ? "/" : ""),
                entry.directory()
                        ? null
                        : tag("span", bytes(entry.length())).with("title", count(entry.length(), "byte")),
                time(entry.modified()),
                entry.owner(),
                entry.group(),
                tag("code", Integer.toOctalString(entry.mode())));
    }

    private static List<Html> ancestors(String path) {
        List<Html> links = new ArrayList<>(List.of(link(Area.FILES.url(), "Files")));
        StringBuilder above = new StringBuilder();
        for (String name : path.split("/")) {
            if (!name.isEmpty()) {
                links.add(muted(" / "));
                links.add(link(Routes.file(above.append('/').append(name).toString()), name));
            }
        }
        return links;
    }
}
