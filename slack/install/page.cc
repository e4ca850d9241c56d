#include "slack/install/page.h"

namespace slack::install {
namespace {

constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Muster</title>
<style>
  body { font: 1.1rem/1.5 system-ui, sans-serif; max-width: 32rem; margin: 20vh auto; }
  main { padding: 0 1rem; }
</style>
)";

std::string escape_html(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (std::string_view("&<>\"'").find(c) == std::string_view::npos) {
      out += c;
    } else {
      out.append("&#").append(std::to_string(c)).append(";");
    }
  }
  return out;
}

}  // namespace

RouteResponse page(int status, std::string_view title, std::string_view text) {
  return {status,
          "text/html; charset=utf-8",
          std::string(kPageHead) + "<main><h1>" + escape_html(title) + "</h1><p>" +
              escape_html(text) + "</p></main>\n",
          {{"Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"},
           {"Referrer-Policy", "no-referrer"}}};
}

}  // namespace slack::install
