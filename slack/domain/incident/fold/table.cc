#include "slack/domain/incident/fold/table.h"

#include "slack/base/text/csv.h"

namespace slack::incident {
namespace {

std::string csv_line(const std::vector<nlohmann::json>& cells) {
  std::string line;
  for (const nlohmann::json& cell : cells) {
    if (cell.is_string()) line += csv_cell(cell.get_ref<const std::string&>());
    if (cell.is_number()) line += cell.dump();
    line += ',';
  }
  line.pop_back();
  return (line.empty() ? "\"\"" : line) + "\r\n";  // Readers skip an empty line.
}

}  // namespace

std::string to_csv(const Table& table) {
  std::string out = csv_line({table.columns.begin(), table.columns.end()});
  for (const auto& row : table.rows) out += csv_line(row);
  return out;
}

}  // namespace slack::incident
