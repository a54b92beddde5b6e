# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The readers of Java and Python for properties and INI files."""

import configparser
import io

JAVA_READER = """
import java.io.*;
import java.util.*;

public class Read {
    public static void main(String[] arguments) throws IOException {
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); System.out.println()) {
            byte[] bytes = HexFormat.of().parseHex(input.nextLine());
            for (String charset : List.of("ISO-8859-1", "UTF-8")) {
                try {
                    Properties values = new Properties();
                    values.load(new StringReader(new String(bytes, charset)));
                    new TreeMap<>(values).forEach((key, value) -> System.out.print(
                        Arrays.toString((key + "\\0" + value).chars().toArray())));
                } catch (IllegalArgumentException error) {
                    System.out.print("refused");
                }
                System.out.print(";");
            }
        }
    }
}
"""


def read_ini(data: bytes, **options: object) -> object:
    parser = configparser.ConfigParser(interpolation=None, allow_no_value=True, **options)
    parser.read_file(io.StringIO(data.decode(), newline=None))
    return [(name, list(section.items())) for name, section in parser.items()]
