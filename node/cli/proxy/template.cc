#include "node/cli/proxy/template.h"

#include <nlohmann/json.hpp>

#include "crdt/base/check.h"

namespace node::cli {
namespace {

// The result has its line break.
std::string_view take_template_line(std::string_view& text) {
  const std::size_t end = text.find('\n');
  CHECK(end != std::string_view::npos);
  const std::string_view line = text.substr(0, end + 1);
  text.remove_prefix(line.size());
  return line;
}

// Removes a section's lines and its %end from `text`, and returns the lines.
std::string_view take_template_section(std::string_view& text) {
  const std::string_view all = text;
  for (int depth = 1;;) {
    const std::size_t size = all.size() - text.size();
    const std::string_view line = take_template_line(text);
    if (line.starts_with('%')) depth += line == "%end\n" ? -1 : 1;
    if (depth == 0) return all.substr(0, size);
  }
}

std::string fill_template_line(std::string_view line, const nlohmann::json& values) {
  std::string out;
  for (std::size_t at = line.find("${"); at != std::string_view::npos; at = line.find("${")) {
    const std::size_t end = line.find('}', at);
    out.append(line.substr(0, at));
    out += values.at(line.substr(at + 2, end - at - 2)).get<std::string>();
    line.remove_prefix(end + 1);
  }
  return out.append(line);
}

}  // namespace

std::string fill_template(std::string_view text, const nlohmann::json& values) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = take_template_line(text);
    if (!line.starts_with('%')) {
      out += fill_template_line(line, values);
      continue;
    }
    const std::size_t space = line.find(' ');
    const nlohmann::json& value = values.at(line.substr(space + 1, line.size() - space - 2));
    const std::string_view section = take_template_section(text);
    if (line.starts_with("%for ")) {
      for (const nlohmann::json& item : value) {
        nlohmann::json inner = values;
        inner.update(item);
        out += fill_template(section, inner);
      }
    } else if ((value != false && value != "") == line.starts_with("%if ")) {
      out += fill_template(section, values);
    }
  }
  return out;
}

}  // namespace node::cli
