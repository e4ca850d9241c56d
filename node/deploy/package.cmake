# The Debian package: programs, unit, user, manual. `./run package` builds it with CPack.
set(deploy ${CMAKE_CURRENT_LIST_DIR})
install(TARGETS muster muster-bench muster-demo muster-sim RUNTIME DESTINATION bin)
install(FILES ${libstdcxx} DESTINATION lib/muster)
install(FILES ${deploy}/muster.service DESTINATION lib/systemd/system)
install(FILES ${deploy}/muster.sysusers DESTINATION lib/sysusers.d RENAME muster.conf)
install(FILES ${deploy}/muster.tmpfiles DESTINATION lib/tmpfiles.d RENAME muster.conf)
install(FILES ${deploy}/muster.default DESTINATION /etc/default RENAME muster)
install(FILES ${completion}/bash.sh DESTINATION share/bash-completion/completions RENAME muster)
install(FILES ${completion}/muster.zsh DESTINATION share/zsh/vendor-completions RENAME _muster)
install(FILES ${completion}/muster.fish DESTINATION share/fish/vendor_completions.d)
install(FILES ${deploy}/debian/copyright DESTINATION share/doc/muster)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${deploy}/shipped-files.txt)
file(STRINGS ${deploy}/shipped-files.txt shipped REGEX "^[^#]")
foreach(path ${shipped})
  get_filename_component(folder share/doc/muster/${path} DIRECTORY)
  if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/${path})
    install(DIRECTORY ${path} DESTINATION ${folder}
            PATTERN ".terraform*" EXCLUDE PATTERN "*.tfstate*" EXCLUDE)
  else()
    install(FILES ${path} DESTINATION ${folder})
  endif()
endforeach()

# The build folder can be the Containerfile's context, which then needs only the package.
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/.dockerignore "*\n!muster_*.deb\n")

# Debian wants these compressed, without a time in them.
foreach(text "muster.1:man/man1" "debian/changelog:doc/muster")
  string(REPLACE ":" ";" text ${text})
  list(GET text 0 source)
  list(GET text 1 folder)
  get_filename_component(name ${source} NAME)
  set(compressed ${CMAKE_CURRENT_BINARY_DIR}/package/${name}.gz)
  add_custom_command(OUTPUT ${compressed} DEPENDS ${deploy}/${source} VERBATIM
                     COMMAND sh -c "mkdir -p package && gzip -9nc \"$1\" >\"$2\"" sh
                             ${deploy}/${source} ${compressed})
  list(APPEND package_files ${compressed})
  install(FILES ${compressed} DESTINATION share/${folder})
endforeach()
foreach(program muster-bench muster-demo muster-sim)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/package/muster.1.gz DESTINATION share/man/man1
          RENAME ${program}.1.gz)
endforeach()
add_custom_target(package_files ALL DEPENDS ${package_files})

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME muster)
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_CONTACT "Muster <muster@example.org>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "pager and incident tool on a leaderless cluster")
set(CPACK_PACKAGE_DESCRIPTION
    "Muster turns alerts from any monitor into incidents, pages whoever is on call,
and escalates until someone answers. Responders work in Slack or in the web
console. Any peer can do all of it, so pages arrive and work continues through
crashes and network partitions.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# systemd-sysusers and systemd-tmpfiles make the user and its folder; the certificates say who is
# Slack. dpkg-shlibdeps cannot see libheif, which is loaded at run time.
# From Debian 13 on, zone names such as US/Eastern are in a package of their own.
set(CPACK_DEBIAN_PACKAGE_DEPENDS
    "systemd, ca-certificates, tzdata, tzdata-legacy | base-files (<< 13), libheif1 (>= 1.15)")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "caddy | haproxy")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${deploy}/debian/postinst ${deploy}/debian/prerm
                                       ${deploy}/debian/postrm ${deploy}/debian/conffiles)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ
                                                GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
include(CPack)
