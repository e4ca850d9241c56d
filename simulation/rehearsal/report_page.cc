// The page of `muster rehearse --html`. It has no script, and loads nothing.
#include "simulation/rehearsal/report.h"
#include "slack/base/text/typed_text.h"

namespace simulation::rehearsal {
namespace {

constexpr const char* kRehearsalPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Who would be woken</title>
<style>
  :root { color-scheme: light dark; font: 16px/1.45 system-ui, sans-serif; }
  body { max-width: 72rem; margin: 0 auto; padding: 1rem; }
  li, p { max-width: 48rem; overflow-wrap: anywhere; }
  li { margin-bottom: .5rem; }
  summary, small, footer { font-size: .85rem; }
  pre { white-space: pre-wrap; }
  .grid { overflow-x: auto; }
  table { border-spacing: 2px; }
  th, td { padding: .35rem .7rem; text-align: left; }
  tbody th { position: sticky; left: 0; background: Canvas; }
  small { display: block; }
  td.ok { background: light-dark(#e2f4e6, #14321d); }
  td.warning { background: light-dark(#fdf0cd, #463607); }
  td.failure { background: #b3261e; color: #fff; font-weight: 600; }
</style>
<h1>Who would be woken</h1>
)";

std::string element(std::string_view name, const nlohmann::json& text) {
  return crdt::concat("<", name, ">", slack::escape_xml(text.get<std::string>()), "</", name, ">");
}

std::string grid_table(const nlohmann::json& grid) {
  std::string html =
      "<h2>Longest time to the first ring</h2>\n<div class=\"grid\" "
      "tabindex=\"0\"><table>\n<thead><tr><th>Service</th>";
  for (const nlohmann::json& column : grid.at("columns")) html += element("th", column);
  html += "</tr></thead>\n<tbody>\n";
  for (const nlohmann::json& row : grid.at("rows")) {
    html += "<tr>" + element("th", row.at("service"));
    for (const nlohmann::json& cell : row.at("cells")) {
      html +=
          crdt::concat("<td class=", cell.at("level").dump(), ">", element("span", cell.at("text")),
                       element("small", cell.at("note")), "</td>");
    }
    html += "</tr>\n";
  }
  return html + "</tbody>\n</table></div>\n";
}

}  // namespace

std::string report_page(const nlohmann::json& report) {
  std::string html = kRehearsalPageHead + element("p", report.at("summary")) + "\n<ol>\n";
  for (const nlohmann::json& one : report.at("findings")) {
    html += crdt::concat("<li>",
                         element(one.at("level") == "failure" ? "strong" : "span", one.at("text")),
                         "<details><summary>As a scenario</summary>",
                         element("pre", one.at("scenario")), "</details></li>\n");
  }
  html += "</ol>\n" + grid_table(report.at("grid")) + "<footer>\n";
  for (const nlohmann::json& note : report.at("notes")) html += element("p", note) + '\n';
  return html + "</footer>\n";
}

}  // namespace simulation::rehearsal
