#include "tests/upgrade/direct.h"

#include <array>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

namespace tests {
namespace {

using ExportedItems = std::map<std::string, nlohmann::json>;  // By kind and key.

// Returns the documents and records of a stopped peer, as `binary` reads them.
ExportedItems items_of(const LocalPeer& peer, const std::string& binary) {
  const std::string file = peer.file("items.jsonl");
  std::filesystem::remove(file);
  checked_output({binary, "export", "--config", peer.config(), "--to", file});
  ExportedItems items;
  std::ifstream lines(file);
  for (std::string line; std::getline(lines, line);) {
    nlohmann::json item = nlohmann::json::parse(line);
    item.erase("sum");
    for (const char* kind : {"document", "record"}) {
      if (item.contains(kind)) items[kind + item[kind].dump()] = item;
    }
  }
  return items;
}

void expect_items_on(const LocalPeer& peer, const ExportedItems& released) {
  ASSERT_FALSE(released.empty());
  ExportedItems current = items_of(peer, muster_binary());
  for (const auto& [name, item] : released) EXPECT_EQ(current[name], item) << peer.name();
}

}  // namespace

std::ostream& operator<<(std::ostream& out, UpgradeRoute route) {
  constexpr std::array kNames{"rolling", "store", "backup", "export"};
  return out << kNames.at(static_cast<std::size_t>(route));
}

void stop_and_carry_data(const LocalCluster& cluster, UpgradeRoute route) {
  // The first peer stops last, so that it has the others' last changes.
  for (const int peer : {3, 2, 1}) ASSERT_TRUE(cluster[peer].stop()) << logs_of(cluster);
  if (route == UpgradeRoute::kStore) {
    for (const int peer : kThreePeers)
      expect_items_on(cluster[peer], items_of(cluster[peer], cluster[peer].binary));
    return;
  }
  const LocalPeer& first = cluster[1];
  const bool is_backup = route == UpgradeRoute::kBackup;
  const std::string copy = first.file("copy");
  checked_output(
      {first.binary, is_backup ? "backup" : "export", "--config", first.config(), "--to", copy});
  const ExportedItems released = items_of(first, first.binary);
  for (const int number : kThreePeers) {
    const LocalPeer& peer = cluster[number];
    std::filesystem::remove_all(peer.store());
    checked_output(
        {muster_binary(), is_backup ? "restore" : "import", copy, "--config", peer.config()});
    expect_items_on(peer, released);
  }
}

}  // namespace tests
