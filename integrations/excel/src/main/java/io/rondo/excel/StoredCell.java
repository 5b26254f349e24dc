package io.rondo.excel;

/**
 * A cell as its element has it.
 *
 * @param type empty for a number
 * @param formula null if there is none, and empty if it is shared with an earlier cell
 * @param value null if there is none
 */
record StoredCell(String type, int style, String formula, String value) {
    static StoredCell read(XmlPart xml) {
        String type = xml.attribute("t");
        int style = xml.number("s", 0);
        String formula = null;
        String value = null;
        for (int cell = xml.depth(); xml.next(cell); ) {
            switch (xml.name()) {
                case "f" -> formula = xml.text();
                case "v" -> value = xml.text();
                case "is" -> {
                    type = "inlineStr";
                    value = xml.richText();
                }
                default -> {}
            }
        }
        return new StoredCell(type, style, formula, value);
    }

    boolean lacksValue() {
        return value == null || (value.isBlank() && !type.equals("str") && !type.equals("inlineStr"));
    }

    /** In place of a result, XlsxWriter stores a zero, and others an empty text. */
    boolean mayBePlaceholder() {
        return value.isEmpty() || (value.equals("0") && !type.equals("s"));
    }
}
