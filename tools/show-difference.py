"""Shows how two recordings of seeded play differ, move by move and member by member. tools/compare calls it.

  show-difference.py [--only-changes] BEFORE AFTER REPORT

A line such as "# seed 3, move 7: use n=5" starts each move, and what precedes its comma names the run. With
--only-changes, each other line is "NAME: TEXT", and a move lists only the names whose text it changed.
It prints the first differences, writes more to REPORT, and exits with 1 if there are any.
"""
from __future__ import annotations

import argparse
import collections
import dataclasses
import difflib
import itertools
import json
import os
import re
import sys
from typing import Any, Iterator

SHOWN_MOVES = 3
SHOWN_PER_MOVE = 6
SHOWN_MEMBERS = 12
REPORTED_MOVES = 500
WIDTH = 150
CONTEXT = 40  # characters before the first one that differs
MOST_ALIGNED = 300  # difflib takes quadratic time
NAMED_LINE = re.compile(r"([a-z][\w -]*): ")
ABSENT = object()


@dataclasses.dataclass
class Move:
    heading: str
    lines: list[str]


@dataclasses.dataclass(frozen=True)
class Difference:
    member: str
    before: str | None
    after: str | None

    def changed_words(self) -> tuple[str, str]:
        """Both texts without the words that they start and end with in common."""
        old, new = (self.before or "").split(" "), (self.after or "").split(" ")
        for _ in range(2):
            shared = len(os.path.commonprefix([old, new]))
            old, new = old[shared:][::-1], new[shared:][::-1]
        return " ".join(old), " ".join(new)

    def __str__(self) -> str:
        start = 0
        if self.before is not None and self.after is not None and max(len(self.before), len(self.after)) > WIDTH:
            start = max(0, len(os.path.commonprefix([self.before, self.after])) - CONTEXT)
        sides = (("-", self.before), ("+", self.after))
        lines = [f"    {sign} {excerpt(text, start)}" for sign, text in sides if text is not None]
        return "\n".join([f"  {self.member}", *lines])


def excerpt(text: str, start: int) -> str:
    opening = "…" if start else ""
    closing = "…" if len(text) > start + WIDTH else ""
    return opening + text[start:start + WIDTH].replace("\n", "\\n") + closing


def has_headings(path: str) -> bool:
    with open(path, "rb") as file:
        return file.read(2) == b"# "


def moves_in(path: str) -> Iterator[Move]:
    move = Move("", [])
    with open(path, encoding="utf-8", errors="replace") as file:
        for line in file:
            if not line.startswith("# "):
                move.lines.append(line.rstrip("\n"))
                continue
            if move.heading:
                yield move
            move = Move(line[2:].rstrip("\n"), [])
    yield move


def runs_in(path: str) -> Iterator[Iterator[Move]]:
    return (moves for _, moves in itertools.groupby(moves_in(path), lambda move: move.heading.partition(",")[0]))


def as_one_run(path: str) -> list[list[Move]]:
    return [[Move("All moves together", [line for move in moves_in(path) for line in move.lines if line])]]


def parsed(value: Any) -> Any:
    if not isinstance(value, str) or not value.startswith(("{", "[")):
        return value
    try:
        return json.loads(value)
    except ValueError:
        return value


def text_of(value: Any) -> str | None:
    if value is ABSENT:
        return None
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def aligned(before: list, after: list) -> Iterator[tuple[int, Any, Any]]:
    """Pairs the items that differ, with their index, so that an inserted item doesn't shift all that follow."""
    if len(before) == len(after):
        yield from ((index, old, new) for index, (old, new) in enumerate(zip(before, after)) if old != new)
        return
    start = len(os.path.commonprefix([list(map(repr, before)), list(map(repr, after))]))
    is_cut = max(len(before), len(after)) > start + MOST_ALIGNED
    before, after = before[start:start + MOST_ALIGNED], after[start:start + MOST_ALIGNED]
    edits = difflib.SequenceMatcher(None, list(map(repr, before)), list(map(repr, after)), autojunk=False).get_opcodes()
    if is_cut and len(edits) > 1:
        edits.pop()  # it may only be where the lists were cut
    for kind, old_start, old_end, new_start, new_end in edits:
        if kind != "equal":
            pairs = itertools.zip_longest(before[old_start:old_end], after[new_start:new_end], fillvalue=ABSENT)
            yield from ((index, *pair) for index, pair in enumerate(pairs, start + new_start))


def member_differences(member: str, before: Any, after: Any) -> Iterator[Difference]:
    if isinstance(before, dict) and isinstance(after, dict):
        for key in {**before, **after}:
            yield from member_differences(f"{member}.{key}", before.get(key, ABSENT), after.get(key, ABSENT))
    elif isinstance(before, list) and isinstance(after, list):
        for index, old, new in aligned(before, after):
            yield from member_differences(f"{member}[{index}]", old, new)
    elif before != after:
        yield Difference(member, text_of(before), text_of(after))


def text_differences(name: str, before: Any, after: Any) -> list[Difference]:
    if before == after:
        return []
    # JSON can also differ in what parsing hides, such as the order of members.
    members = list(member_differences(name, parsed(before), parsed(after)))
    return members or [Difference(name, text_of(before), text_of(after))]


def line_differences(before: Move, after: Move) -> Iterator[Difference]:
    for _, old, new in aligned(before.lines, after.lines):
        is_json = not isinstance(parsed(old if new is ABSENT else new), str)
        yield from text_differences("json" if is_json else "text", old, new)


def observations_in(move: Move) -> dict[str, str]:
    observations = {}
    name = ""
    for line in move.lines:
        if found := NAMED_LINE.match(line):
            name = found[1]
            observations[name] = line[found.end():]
        else:
            observations[name] = observations.get(name, "") + "\n" + line
    return observations


class Observations:
    """The latest text of each observation in both versions of a run."""

    def __init__(self) -> None:
        self.before: dict[str, str] = {}
        self.after: dict[str, str] = {}

    def advance(self, before: Move, after: Move) -> Iterator[Difference]:
        old, new = observations_in(before), observations_in(after)
        self.before.update(old)
        self.after.update(new)
        for name in {**old, **new}:
            yield from text_differences(name, self.before.get(name, ""), self.after.get(name, ""))


def differing_moves(options: argparse.Namespace) -> Iterator[tuple[str, list[Difference]]]:
    # Older commits print no headings.
    read = runs_in if has_headings(options.before) and has_headings(options.after) else as_one_run
    for old_run, new_run in itertools.zip_longest(read(options.before), read(options.after), fillvalue=[]):
        compare = Observations().advance if options.only_changes else line_differences
        for old, new in itertools.zip_longest(old_run, new_run, fillvalue=Move("", [])):
            if old.heading != new.heading:
                parting = Difference("the move itself", old.heading or None, new.heading or None)
                yield new.heading or old.heading, [parting]
                break  # the rest are different games
            if differences := list(compare(old, new)):
                yield new.heading, differences


def main(options: argparse.Namespace) -> int:
    seen: set[tuple[str, tuple[str, str]]] = set()
    members: collections.Counter[str] = collections.Counter()
    move_count = 0
    reported = 0
    with open(options.report, "w", encoding="utf-8") as report:
        for heading, differences in differing_moves(options):
            move_count += 1
            names = [re.sub(r"\[\d+\]", "[]", each.member) for each in differences]
            members.update(dict.fromkeys(names, 1))
            if reported == REPORTED_MOVES:
                continue
            # One reworded sentence comes up in hundreds of moves, so report each difference once.
            new = []
            for name, each in zip(names, differences):
                change = (name, each.changed_words())
                if change not in seen:
                    seen.add(change)
                    new.append(each)
            if not new:
                continue
            reported += 1
            print(heading, *new, sep="\n", file=report)
            if reported <= SHOWN_MOVES:
                print(heading, *new[:SHOWN_PER_MOVE], sep="\n")
                if len(new) > SHOWN_PER_MOVE:
                    print(f"  and {len(new) - SHOWN_PER_MOVE} more")
    if not move_count:
        print("No move differs.")
        return 0
    counts = [f"{name} ({count})" for name, count in members.most_common(SHOWN_MEMBERS)]
    if len(members) > SHOWN_MEMBERS:
        counts.append(f"and {len(members) - SHOWN_MEMBERS} more")
    print(f"Moves that differ: {move_count}, in {', '.join(counts)}")
    print(f"More is in {options.report}")
    return 1


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("--only-changes", action="store_true")
for argument in ("before", "after", "report"):
    parser.add_argument(argument)
sys.exit(main(parser.parse_args()))
