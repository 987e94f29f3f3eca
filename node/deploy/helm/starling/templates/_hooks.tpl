{{/* With KEDA, the pods that it can remove drain before they stop. */}}
{{- define "starling.drainHook" -}}
preStop:
  exec:
    command:
      - sh
      - -c
      - |
        # The first three pods are never scaled away.
        [ "${HOSTNAME##*-}" -ge 3 ] || exec sleep 5
        admin=${STARLING_ADMIN:-127.0.0.1:${STARLING_ADMIN_PORT:-9379}}
        id=$(curl -fsS -m 10 --noproxy '*' ${STARLING_ADMIN_CA:+--cacert "$STARLING_ADMIN_CA"} \
          "http${STARLING_ADMIN_CA:+s}://$admin/api/status" | sed 's/.*"nodeId":"\([0-9a-f]*\)".*/\1/')
        # The command finds the secret and the authority in the environment.
        starling drain "$id" --admin "$admin" --timeout {{ sub 1660 .Values.stopTimeoutSeconds }} && sleep 5
{{- end }}
