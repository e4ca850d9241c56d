#include "node/cli/diagnose/doctor_reload.h"

#include <boost/algorithm/string/join.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "node/cli/common/admin_client.h"
#include "node/config/files.h"
#include "node/config/local_access.h"

namespace node::cli {
namespace {

nlohmann::json reload_status_in(const nlohmann::json& status) {
  const auto found = status.find("config");
  return found != status.end() && found->is_object() ? *found : nlohmann::json::object();
}

}  // namespace

Findings check_reload(const nlohmann::json& status) {
  const nlohmann::json config = reload_status_in(status);
  Findings findings;
  if (const std::string error = config.value("error", ""); !error.empty()) {
    findings.push_back(
        {"failed-reload",
         "The running peer keeps its old settings, because the reload failed: " + error,
         "Correct or revert the change; the peer then reloads automatically. Do not "
         "restart it before that, because it would not start"});
  }
  const auto keys = config.value("restart_needed", std::vector<std::string>());
  if (!keys.empty()) {
    findings.push_back(
        {"changed-since-start",
         "The running peer keeps the old value of these changed keys: " + boost::join(keys, ", "),
         "Restart the peer, or revert the change", false});
  }
  return findings;
}

std::string data_dir_of_peer_using(const std::string& config_file) {
  namespace fs = std::filesystem;
  const std::string data_dir = fs::absolute(config_file).parent_path() / "store";
  if (is_missing_file(admin_address_file(data_dir))) return "";
  auto client = AdminClient::open({.data = data_dir});
  if (!client) return "";
  const auto status = client->ask("GET", "/status");
  std::error_code unknown;
  const bool uses_it =
      status && fs::equivalent(reload_status_in(*status).value("file", ""), config_file, unknown);
  return uses_it ? data_dir : "";
}

}  // namespace node::cli
