"""Compares the reports of a grading with its JSON result: reports.py SCHEMA FOLDER..."""

import json
import pathlib
import sys
from collections import Counter

from junitparser import Error, Failure, JUnitXml, Skipped
from lxml import etree

XS = "{http://www.w3.org/2001/XMLSchema}"
OUTCOMES = {Failure: "failures", Error: "errors", Skipped: "skipped"}


def junit_schema(file):
    """Returns the schema with two more attributes that most tools know."""
    schema = etree.parse(file)
    (testcase,) = schema.findall(f"{XS}element[@name='testcase']/{XS}complexType")
    for name in "file", "line":
        etree.SubElement(testcase, XS + "attribute", name=name, type="xs:string")
    return etree.XMLSchema(schema)


def expected(record, level):
    """Counts what the report must have for each test, and for the verdict."""
    if record["verdict"] == "broken":  # No test was run.
        return Counter(tests=1, errors=1)
    unwritten = {part["id"] for part in record["levels"] if part["state"] == "untouched"}
    counts = Counter(tests=len(record["tests"]) + 1)
    counts[{"pass": "none", "fail": "failures"}[record["verdict"]]] += 1
    for test in record["tests"]:
        if test["status"] == "passed":
            continue
        if test["optional"] or test["level"] in unwritten or test["status"] == "not run" and level != "counts":
            counts["skipped"] += 1
        elif test["status"] == "failed" or level == "counts":
            counts["failures"] += 1
        else:
            counts["errors"] += 1
    del counts["none"]
    return counts


def check_junit(file, schema, record, level):
    schema.assertValid(etree.parse(file))
    run = JUnitXml.fromfile(str(file))
    told, found = Counter(), Counter()
    names = set()
    for suite in run:
        told.update({n: getattr(suite, n) for n in ("tests", "failures", "errors", "skipped")})
        for case in suite:
            names.add((case.classname, case.name))
            found["tests"] += 1
            found.update(OUTCOMES[type(result)] for result in case.result)
            for result in case.result:
                assert isinstance(result, Skipped) or result.text, f"{case.name} fails without a body"
    assert +told == +found == +expected(record, level), (told, found, expected(record, level))
    assert (run.tests, run.failures, run.errors) == (told["tests"], told["failures"], told["errors"]), run
    assert len(names) == found["tests"], "two cases have one name"


def check_gradescope(file, record):
    results = json.loads(file.read_text(encoding="utf-8"))
    tests = results["tests"]
    fields = {"score", "output", "output_format", "visibility", "stdout_visibility", "tests"}
    assert set(results) <= fields, set(results)
    assert results["stdout_visibility"] == "hidden" and results["visibility"] == "visible"

    rules = {(test["level"], test["rule"]) for test in record["tests"]}
    points = sum(level["points"] for level in record["levels"])
    assert abs(results["score"] - points) < 0.01, (results["score"], points)
    assert abs(sum(t["score"] for t in tests) - points) < 0.01
    assert round(sum(t["max_score"] for t in tests), 2) == sum(level["of"] for level in record["levels"]) == 100
    assert len(tests) == (1 if record["verdict"] == "broken" else len(rules))
    assert len({t["name"] for t in tests}) == len(tests), "two tests have one name"

    for test in tests:
        assert test["status"] in ("passed", "failed") and test["output_format"] == "text", test
        assert isinstance(test["name"], str), test
        assert 0 <= test["score"] <= test["max_score"], test


def main(schema_file, *folders):
    schema = junit_schema(schema_file)
    for folder in map(pathlib.Path, folders):
        record = json.loads((folder / "record.json").read_text(encoding="utf-8"))
        level = folder.name.rsplit("-", 1)[1]
        check_junit(folder / "junit.xml", schema, record, level)
        check_gradescope(folder / "results.json", record)
        print(f"{folder.name}: {len(record['tests'])} tests are the same for other tools")


main(*sys.argv[1:])
