"""Turns the JSON tables of sims/ into C++.

    write-tables.py SIMS OUTPUT

NAME/texts.json becomes NAME/texts.hpp with the keys and NAME/texts.cpp with the sentences, so a
reworded sentence recompiles one file. colors.json becomes stage/colors.hpp, and glossary.json becomes
stage/glossary_data.hpp.
"""

import json
import re
import sys
from pathlib import Path

PLACEHOLDER = re.compile(r"\{\w+(\|[^{}|]*\|[^{}|]*)?\}")


def read(path: Path) -> dict:
    def without_repeats(pairs: list) -> dict:
        table = {}
        for key, value in pairs:
            if key in table:
                sys.exit(f'{path}: the key "{key}" stands twice')
            if not re.fullmatch(r"[a-z][a-z0-9_]*", key):
                sys.exit(f'{path}: the key "{key}" must consist of small letters, digits and _')
            table[key] = value
        return table

    try:
        return json.loads(path.read_text("utf-8-sig"), object_pairs_hook=without_repeats)
    except ValueError as error:
        sys.exit(f"{path} is not JSON in UTF-8: {error}")


def write(path: Path, head: str, namespace: str, lines: list) -> None:
    code = "\n".join([head, f"namespace microsims::{namespace} {{", *lines, "}", ""])
    path.parent.mkdir(parents=True, exist_ok=True)
    if not path.exists() or path.read_text("utf-8") != code:
        path.write_text(code, "utf-8")


def task_texts(texts: dict) -> list:
    """A function for each step and puzzle of a hands-on story (sims/stage/text/task_texts.hpp)."""
    if not any(key.endswith("_task") for key in texts):
        return []
    lines = ["namespace tasks {"]
    for task in (key[:-len("_setup")] for key in texts if key.endswith("_setup")):
        def text(part: str) -> str:
            return f"{task}_{part}" if f"{task}_{part}" in texts else "Text{}"

        def numbered(part: str, count: int) -> str:
            return "{" + ", ".join(text(f"{part}_{i + 1}") for i in range(count)) + "}"

        members = [*map(text, ("title", "setup", "task", "result", "why_question", "why", "question")),
                   numbered("answer", 3), numbered("explanation", 3), numbered("hint", 2), text("budget"), text("broke")]
        sentences = f"[] {{ return microsims::tasks::Sentences{{{', '.join(members)}}}; }}"
        lines.append(f'inline microsims::tasks::Texts {task}() {{ return {{"{task.replace("_", "-")}", {sentences}}}; }}')
    return [*lines, "}"]


def write_texts(source: Path, output: Path) -> None:
    name, texts = source.parent.name, read(source)
    for key, sentence in texts.items():
        if not isinstance(sentence, str) or re.search("[{}]", PLACEHOLDER.sub("", sentence)):
            sys.exit(f'{source}: "{key}" must be a text, with placeholders like {{count}} or {{count|is|are}}')
    prefix = "stage." if name == "stage" else ""
    # Each sentence is an object of its own, because Text finds a translation by its address.
    write(output / name / "texts.hpp", '#pragma once\n#include "stage/text/task_texts.hpp"', f"{name}_texts", [
        "namespace english {", *(f"alignas(1) extern const char {key}[];" for key in texts), "}",
        *(f"inline constexpr Text {key}{{english::{key}}};" for key in texts),
        *task_texts(texts), "std::vector<KeyedSentence> all_texts();"])
    write(output / name / "texts.cpp", '#include "texts.hpp"', f"{name}_texts", [
        *(f"alignas(1) const char english::{key}[] = {json.dumps(texts[key], ensure_ascii=False)};" for key in texts),
        "std::vector<KeyedSentence> all_texts() {",
        "  static constexpr KeyedSentence all[] = {", *(f'    {{"{prefix}{key}", english::{key}}},' for key in texts), "  };",
        "  return {std::begin(all), std::end(all)};", "}"])


def write_colors(source: Path, output: Path) -> None:
    def packed(color: object, key: str) -> str:
        if isinstance(color, dict):
            return "{" + ", ".join(packed(color.get(use), f"{key}.{use}") for use in ("fill", "edge", "ink", "text")) + "}"
        if isinstance(color, list):
            return "{" + ", ".join(packed(each, key) for each in color) + "}"
        if not isinstance(color, str) or not re.fullmatch(r"#[0-9a-fA-F]{6}", color):
            sys.exit(f'{source}: "{key}" is {json.dumps(color)}; a color is written like "#0072b2"')
        return "IM_COL32({}, {}, {}, 255)".format(*bytes.fromhex(color[1:]))

    lines = []
    for name, theme in read(source).items():
        lines += [f"constexpr Theme {name} = [] {{", "  Theme theme{};"]
        for key, color in theme.items():
            value = packed(color, f"{name}.{key}")
            if not key.startswith("page_"):  # only style sheets use those
                lines.append(f"  theme.{key} = {'{' + value + '}' if isinstance(color, list) else value};")
        lines += ["  return theme;", "}();"]
    write(output / "stage/colors.hpp", '#pragma once\n#include "stage/draw/theme.hpp"', "colors", lines)


def write_glossary(source: Path, output: Path) -> None:
    entries = json.loads(source.read_text("utf-8-sig"))
    forms = sorted(((form, index) for index, entry in enumerate(entries) for form in (entry["term"], *entry["also"])),
                   key=lambda pair: pair[0].lower())
    for form, _ in forms:
        if not re.match("[A-Za-z]", form):  # find_term() looks spellings up by their first letter
            sys.exit(f"{source}: '{form}' must start with a letter from A to Z")
    write(output / "stage/glossary_data.hpp", '#pragma once\n#include "stage/text/glossary.hpp"', "inline glossary_data", [
        "constexpr GlossaryEntry glossary_entries[] = {",
        *(f'    {{R"({entry["term"]})", R"({entry["means"]})"}},' for entry in entries), "};",
        "constexpr bool is_only_marked[] = {", *(f"    {json.dumps(entry.get('onlyMarked', False))}," for entry in entries), "};",
        "struct Spelling { const char* text; unsigned char entry; };",
        "constexpr Spelling spellings[] = {", *(f'    {{R"({form})", {index}}},' for form, index in forms), "};"])


if __name__ == "__main__":
    sims, generated = map(Path, sys.argv[1:])
    for table in sims.glob("*/texts.json"):
        write_texts(table, generated)
    write_colors(sims / "colors.json", generated)
    write_glossary(sims / "glossary.json", generated)
