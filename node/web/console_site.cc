#include "node/web/console_site.h"

#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "crdt/base/bytes.h"
#include "node/web/embedded.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"

namespace node {
namespace {

constexpr std::string_view kConsoleFrontPath = "index.html";
constexpr std::size_t kFileVersionChars = 12;

struct ConsoleSite {
  std::map<std::string_view, std::string> versions;  // By path.
  std::string front_page;
  std::string policy;
};

// An import map gives each module its version. Preloading saves a round trip per level of imports.
ConsoleSite build_console_site() {
  ConsoleSite site;
  std::string& page = site.front_page;
  page = find_file(console_files(), kConsoleFrontPath)->content;
  nlohmann::json map;
  std::string preloads;
  for (const EmbeddedFile& file : console_files()) {
    const std::string version = slack::sha256_hex(file.content).substr(0, kFileVersionChars);
    const std::string address = crdt::concat(file.path, "?v=", version);
    site.versions[file.path] = version;
    if (const std::size_t at = page.find(crdt::concat("\"", file.path, "\"")); at != page.npos)
      page.replace(at + 1, file.path.size(), address);
    map["imports"][crdt::concat("./", file.path)] = "./" + address;
    if (file.path.ends_with(".js") && !file.path.starts_with("vendor/"))
      preloads += crdt::concat(R"(<link rel="modulepreload" href=")", address, "\">\n");
  }
  const std::string script = map.dump();
  page.insert(page.find("<script"),
              crdt::concat(R"(<script type="importmap">)", script, "</script>\n", preloads));
  site.policy = "default-src 'none'; script-src 'self' 'sha256-" +
                slack::to_base64(crdt::from_hex(slack::sha256_hex(script))) +
                "'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; "
                "form-action 'none'; frame-ancestors 'none'";
  return site;
}

}  // namespace

void send_console_file(AdminContext& context, const AdminRequest& request, std::string_view path) {
  static const ConsoleSite kSite = build_console_site();
  const EmbeddedFile* file = find_file(console_files(), path.empty() ? kConsoleFrontPath : path);
  if (file == nullptr) return refuse(context, request, 404, "the console has no such file");
  const bool is_front = file->path == kConsoleFrontPath;
  const bool may_keep = !is_front && request.query.at("v") == kSite.versions.at(file->path);
  context.effects.replies.push_back(
      {request.http.exchange,
       200,
       media_type_of(*file),
       is_front ? kSite.front_page : std::string(file->content),
       false,
       {{"Content-Security-Policy", kSite.policy},
        {"Referrer-Policy", "same-origin"},
        {"Cache-Control", may_keep ? "max-age=31536000, immutable" : "no-store"}}});
}

}  // namespace node
