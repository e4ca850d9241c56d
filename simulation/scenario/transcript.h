// Reads the output of the interpreter.
#pragma once

#include <sstream>
#include <string>
#include <string_view>

namespace simulation {

// Removes the transcript's indentation and bars.
[[nodiscard]] inline std::string without_frames(const std::string& output) {
  std::string text;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    for (const std::string_view frame : {"   ", "│ "}) {
      if (line.starts_with(frame)) line.erase(0, frame.size());
    }
    text.append(text.empty() ? "" : "\n").append(line);
  }
  return text;
}

}  // namespace simulation
